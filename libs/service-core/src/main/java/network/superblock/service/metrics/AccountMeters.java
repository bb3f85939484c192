package network.superblock.service.metrics;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.math.BigInteger;
import network.superblock.ethereum.Address;
import org.jspecify.annotations.Nullable;

/** Measures the balance of an account that pays for gas, and how fast it falls. */
public final class AccountMeters {
  private static final double WEI_PER_ETHER = 1e18;

  private final Counter spent;
  private @Nullable BigInteger balance;

  /** Registers an account's balance and spending metrics, tagged with its role and address. */
  public AccountMeters(MeterRegistry meters, String role, Address address) {
    this.spent =
        meters.counter(
            "superblock.account.spent.eth", "account", role, "address", address.toString());
    Gauge.builder("superblock.account.balance.eth", this::ether)
        .tag("account", role)
        .tag("address", address.toString())
        .register(meters);
  }

  /** Updates an account's balance gauge, and adds any decrease to its spending counter. */
  public synchronized void update(BigInteger wei) {
    if (balance != null && wei.compareTo(balance) < 0) {
      spent.increment(balance.subtract(wei).doubleValue() / WEI_PER_ETHER);
    }
    balance = wei;
  }

  /** Returns the balance in ether, or NaN if it is unknown: 0 would look like an empty account. */
  private synchronized double ether() {
    return balance == null ? Double.NaN : balance.doubleValue() / WEI_PER_ETHER;
  }
}
