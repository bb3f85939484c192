package network.superblock.acceptance.crash;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import network.superblock.cli.kafka.Broker;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.ChainId;
import network.superblock.messages.Topic;
import network.superblock.messages.codec.Decoding;
import network.superblock.messages.codec.MessageCodec;
import network.superblock.protocol.InstanceId;
import network.superblock.protocol.VoteNumber;
import network.superblock.protocol.message.SlotRecord.Decided;
import network.superblock.protocol.message.Vote;
import network.superblock.protocol.message.vote.Ballot;
import network.superblock.protocol.message.vote.Decision;
import network.superblock.protocol.message.vote.Decision.AbortReason;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** What every sequencer voted, as the vote topic has it. */
final class Ballots {

  private record Voter(InstanceId instance, ChainId chain, VoteNumber number) {}

  private final Map<Voter, Ballot> cast = new HashMap<>();

  private Ballots() {}

  /** Reads what is in the topic now; a vote may be there twice, but never with another ballot. */
  static Ballots read(Broker broker) {
    var ballots = new Ballots();
    var settings = broker.settings(Map.of());
    try (var consumer =
        new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
      var partitions =
          consumer.partitionsFor(Topic.VOTE.topicName()).stream()
              .map(info -> new TopicPartition(info.topic(), info.partition()))
              .toList();
      consumer.assign(partitions);
      var ends = consumer.endOffsets(partitions);
      consumer.seekToBeginning(partitions);
      while (ends.entrySet().stream()
          .anyMatch(end -> consumer.position(end.getKey()) < end.getValue())) {
        for (var record : consumer.poll(Duration.ofSeconds(1))) {
          ballots.add(MessageCodec.decode(Bytes.of(record.value())));
        }
      }
    }
    return ballots;
  }

  private void add(Decoding record) {
    if (!(record instanceof Decoding.Decoded(_, Vote vote))) {
      return;
    }
    var first =
        cast.putIfAbsent(new Voter(vote.instance(), vote.from(), vote.number()), vote.ballot());
    if (first != null) {
      assertThat(vote.ballot())
          .as("%s votes again on %s", vote.from(), vote.instance())
          .isEqualTo(first);
    }
  }

  /** 1 rests on every participant's vote, and a refusal on a vote 0. */
  void requireFor(Decided decided, Set<ChainId> participants) {
    switch (decided.decision()) {
      case Decision.Commit(var votes) -> {
        assertThat(votes.keySet()).isEqualTo(participants);
        votes.forEach((chain, counted) ->
            assertThat(cast.get(new Voter(decided.instance(), chain, counted.number())))
                .as("the vote of %s that led to %s", chain, decided)
                .isEqualTo(counted.ballot()));
      }
      case Decision.Abort(AbortReason.VotedDown(var chain, _), _) ->
          assertThat(cast.entrySet())
              .as("a vote of %s that led to %s", chain, decided)
              .anyMatch(vote ->
                  vote.getKey().instance().equals(decided.instance())
                      && vote.getKey().chain().equals(chain)
                      && vote.getValue() instanceof Ballot.Abort);
      case Decision.Abort _ -> {}
    }
  }
}
