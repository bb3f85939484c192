package network.superblock.gateway.postgres;

import static network.superblock.preconfirmation.Samples.chain;
import static network.superblock.preconfirmation.Samples.hash;
import static network.superblock.preconfirmation.Samples.preconfirmation;
import static network.superblock.preconfirmation.Samples.signed;
import static network.superblock.preconfirmation.Samples.txList;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import io.r2dbc.spi.ConnectionFactories;
import java.time.Instant;
import network.superblock.ethereum.ChainId;
import network.superblock.preconfirmation.Samples;
import network.superblock.preconfirmation.api.MessageId;
import network.superblock.preconfirmation.api.SdkException;
import network.superblock.preconfirmation.ssz.PreconfHead;
import network.superblock.preconfirmation.storage.CommitmentWrite;
import network.superblock.preconfirmation.storage.ConfirmedTip;
import network.superblock.preconfirmation.storage.PendingCommitment;
import network.superblock.preconfirmation.storage.PendingCommitment.Missing;
import network.superblock.preconfirmation.storage.PreconfirmationStorage;
import network.superblock.preconfirmation.storage.StorageContract;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The storage in Postgres. Each test has a chain of its own in one database. */
@Tag("acceptance")
class PostgresStorageIT extends StorageContract {

  private static final TestDatabase DATABASE = TestDatabase.of(PostgresStorageIT.class);

  @AfterAll
  static void disconnect() {
    DATABASE.close();
  }

  @Override
  protected PreconfirmationStorage open() {
    return open(DATABASE.newChain());
  }

  @Test
  void everythingSurvivesARestart() {
    var chain = DATABASE.newChain();
    var before = open(chain);
    var block = known(chain(1).getFirst());
    before.storeCommitment(block);
    before.setConfirmedTip(ConfirmedTip.at(0));
    var now = Instant.parse("2026-01-01T00:00:00Z");
    before.storeTxList(txList(1), now);
    var message = MessageId.of("topic", ByteString.copyFromUtf8("payload"));
    before.markSeen(message, now.plusSeconds(120));
    for (var i = 1; i < PostgresStorage.SEEN_PER_STATEMENT; i++) {
      before.markSeen(MessageId.of("topic " + i, ByteString.EMPTY), now.plusSeconds(120));
    }
    var orphan = known(chain(3).getLast());
    before.addPending(new PendingCommitment(orphan, Missing.PARENT, "peer", now));
    var after = open(chain);
    assertThat(after.commitment(block.hash())).contains(block);
    assertThat(after.txList(txList(1).hash())).contains(txList(1).txList());
    assertThat(after.head()).isEqualTo(PreconfHead.of(block.preconfirmation()));
    assertThat(after.confirmedTip()).contains(ConfirmedTip.at(0));
    assertThat(after.hasSeen(message, now.plusSeconds(119))).isTrue();
    assertThat(after.hasSeen(message, now.plusSeconds(120))).as("its time is over").isFalse();
    assertThat(after.pendingChildren(orphan.preconfirmation().parentPreconfirmationHash()))
        .extracting(PendingCommitment::commitment)
        .containsExactly(orphan);
    assertThat(after.size()).isEqualTo(before.size());
    var rival = known(signed(preconfirmation(1, hash(8)), Samples.KEY));
    assertThat(after.storeCommitment(rival))
        .isEqualTo(new CommitmentWrite.Contradicts(block.signed()));
    assertThat(open().commitment(block.hash())).as("another chain").isEmpty();
  }

  @Test
  void saysThatPostgresIsAway() {
    var nowhere = ConnectionFactories.get("r2dbc:postgresql://postgres@127.0.0.1:1/none");
    assertThatThrownBy(() -> TestDatabase.storage(nowhere, new ChainId(1), CACHES))
        .isInstanceOf(SdkException.Storage.class);
  }

  private static PreconfirmationStorage open(ChainId chain) {
    return TestDatabase.storage(DATABASE.pool(), chain, CACHES);
  }
}
