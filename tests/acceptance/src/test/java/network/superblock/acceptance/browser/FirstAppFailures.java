package network.superblock.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import network.superblock.ethereum.Address;
import org.openqa.selenium.By;

/** Checks what the first app's two pages say after bad input, a reload or a failure. */
public record FirstAppFailures(FirstApp app, Browser browser) {

  private static final String ON_ITS_WAY = "You have signed. The swap is on its way.";
  private static final String NO_AMOUNT = "Enter an amount of GOLD above zero, such as 1.5.";

  /** Delays the page's orders until a test calls {@code release()}, or the page is reloaded. */
  private static final String HOLD_ORDERS =
      """
      const { promise, resolve } = Promise.withResolvers();
      const original = fetch;
      window.release = resolve;
      window.fetch = async (url, options) => {
        if (`${url}`.endsWith('/api/v1/orders')) await promise;
        return original(url, options);
      };
      """;

  /** Sells one token for the other in the app's pool, as another trader would. */
  private static final String TRADE =
      """
      import { erc20Abi, maxUint40, parseEther } from 'viem';
      import { b, me, readJson, write } from './devnet.mjs';
      import { swapRouter } from './uniswap.mjs';
      const { gold, weth, uniswap } = readJson('web/deployment.json');
      const [sold, bought, amount] = [%s, %s, parseEther('%d')];
      const { abi } = readJson('out/Weth.sol/Weth.json');
      if (sold === weth) await write(b, { address: weth, abi, value: amount }, 'deposit');
      await write(b, { address: sold, abi: erc20Abi }, 'approve', uniswap, amount);
      const sale = [sold, bought, 3000, me, maxUint40, amount, 0n, 0n];
      await write(b, { address: uniswap, abi: swapRouter.abi }, 'exactInputSingle', sale);
      """;

  /** Lets a test send the page's next transaction, and notes when the page has found it. */
  private static final String INTERCEPT_TRANSACTION =
      """
      const [wallet, original] = [ethereum.request, fetch];
      ethereum.request = (call) => call.method !== 'eth_sendTransaction' ? wallet(call)
        : new Promise((resolve) => Object.assign(window, { asked: JSON.stringify(call.params[0]), resolve }));
      window.fetch = async (url, options) => {
        const response = await original(url, options);
        const isLookup = `${options?.body}`.includes('eth_getTransactionByHash');
        if (isLookup && (await response.clone().json()).result) window.isFound = true;
        return response;
      };
      """;

  private static final String CANCEL =
      """
      const nothing = { to: account.address, gas: 21_000n, ...fees('40') };
      await user.sendTransaction({ ...nothing, nonce: nonce + 1 });
      await user.sendTransaction({ ...nothing, nonce });
      """;

  /** Continues on the first page after {@link FirstApp#assertSwapsAndRefusesIn}. */
  public void assertTheFirstPageRecovers() throws Exception {
    browser.inject(Files.readString(FirstApp.WALLETS.resolve("announced.js")));
    browser.visit(app.pageUrl());
    execute("localStorage.clear()");
    browser.driver().navigate().refresh();
    assertShowsAPriceAndConnects();
    assertExplainsBadAmounts();
    assertResumesASwap();
    assertQuotesAgainWhenThePriceHasMoved();
    assertThat(browser.complaints()).isEmpty();
  }

  private void assertShowsAPriceAndConnects() {
    browser.awaitText("#quote", "That buys 0.0991 ETH now.");
    FirstApp.type(browser, "GOLD", "1000000000");
    browser.awaitParts("#quote", "A reserve has only", "but this swap needs 999,500,000.");
    browser.awaitText("#connect", "Connect Test Wallet");
    browser.driver().findElement(By.id("connect")).click();
    browser.awaitParts("#quote", "You have only 79.");
  }

  private void assertExplainsBadAmounts() {
    var balance = browser.text("#quote").replaceAll("You have only (\\S+) GOLD.", "$1");
    for (var input :
        List.of(
            Map.entry("0", NO_AMOUNT),
            Map.entry("0.0001", "Enter at least 0.01 GOLD."),
            Map.entry("-1", NO_AMOUNT),
            Map.entry(balance, "GOLD, and the fee comes on top of the amount."),
            Map.entry("", NO_AMOUNT))) {
      FirstApp.type(browser, "GOLD", input.getKey());
      browser.awaitParts("#quote", input.getValue());
      assertThat(browser.count("form button:disabled")).as(input.getKey()).isOne();
    }
    FirstApp.type(browser, "GOLD", "10");
  }

  private void assertResumesASwap() {
    var signatures = app.signed().size();
    execute(HOLD_ORDERS);
    FirstApp.swap(browser, "");
    browser.awaitText(".waiting p", ON_ITS_WAY);

    execute("selectAccount('%s')".formatted(Address.fromHex("0x" + "12".repeat(20))));
    browser.awaitText("[role=status]", "");
    execute("selectAccount('%s')".formatted(app.user().address()));
    browser.awaitText(".waiting p", ON_ITS_WAY);
    browser.awaitParts("#quote", "You get");
    assertThat(browser.count("form button:disabled")).isOne();

    browser.driver().navigate().refresh();
    browser.awaitParts(".done p", "You swapped 10 GOLD for 0.0991 ETH.");
    browser.awaitParts("#GOLD", "69.");
    assertThat(app.signed()).hasSize(signatures + 1);
  }

  private void assertQuotesAgainWhenThePriceHasMoved() throws Exception {
    execute(HOLD_ORDERS);
    FirstApp.swap(browser, "");
    browser.awaitText(".waiting p", ON_ITS_WAY);
    app.runScript(TRADE.formatted("gold", "weth", 1000));
    execute("release()");
    browser.awaitParts(".failed p", "You would get only 0.081", "Your order may still run");

    FirstApp.swap(browser, "");
    browser.awaitParts(".done p", "You swapped 10 GOLD for 0.081");
  }

  /** Continues on the second page after {@link FirstApp#assertTheSponsoredPageSwapsIn}. */
  public void assertTheSponsoredPageRecovers() throws Exception {
    browser.visit(app.pageUrl());
    browser.awaitParts("#quote", "and buy 9.9");
    var gold = app.gold();
    app.runScript(TRADE.formatted("weth", "gold", 10));
    pay();
    browser.awaitParts("[role=status]", "You would get only 8.", "Nothing was paid.");
    browser.awaitParts("#quote", "and buy 8.");

    execute(INTERCEPT_TRANSACTION);
    pay();
    browser.await().until(() -> isTrue("'asked' in window"));
    var hash = sendPending(String.valueOf(browser.driver().executeScript("return asked")));
    execute("resolve('%s')".formatted(hash));
    browser.await().until(() -> isTrue("'isFound' in window"));
    runAsTheUser(CANCEL);
    browser.awaitText("[role=status] p", "You cancelled the transaction. Nothing was bought.");
    assertThat(app.gold()).isEqualTo(gold);
  }

  /** Sends a transaction after a gap in the nonces, so that it stays pending. Returns its hash. */
  private String sendPending(String transaction) throws Exception {
    return runAsTheUser(
        """
        const { to, data, value } = %s;
        const swap = { to, data, value: BigInt(value), gas: 2_000_000n, ...fees('20') };
        console.log(await user.sendTransaction({ ...swap, nonce: nonce + 1 }));
        """
            .formatted(transaction));
  }

  private String runAsTheUser(String script) throws Exception {
    var whole =
        """
        import { createWalletClient, http, parseGwei, publicActions } from 'viem';
        import { privateKeyToAccount } from 'viem/accounts';
        import { a, network } from './devnet.mjs';
        const account = privateKeyToAccount('%s');
        const transport = http(new URL('/wallet/77777', network.url).href);
        const user = createWalletClient({ account, chain: a.chain, transport }).extend(publicActions);
        const nonce = await user.getTransactionCount(account);
        const fees = (gwei) => ({ maxFeePerGas: parseGwei(gwei), maxPriorityFeePerGas: parseGwei(gwei) });
        %s
        """
            .formatted(app.user().privateKey(), script);
    return app.runScript(whole).strip();
  }

  private void pay() {
    var button = browser.driver().findElement(By.id("swap"));
    browser.await().until(button::isEnabled);
    button.click();
  }

  private boolean isTrue(String expression) {
    return Boolean.TRUE.equals(browser.driver().executeScript("return " + expression));
  }

  private void execute(String script) {
    browser.driver().executeScript(script);
  }
}
