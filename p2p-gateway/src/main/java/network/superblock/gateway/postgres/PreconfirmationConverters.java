package network.superblock.gateway.postgres;

import com.google.protobuf.ByteString;
import java.math.BigDecimal;
import network.superblock.ethereum.Bytes;
import network.superblock.preconfirmation.ssz.SignedCommitment;
import network.superblock.preconfirmation.ssz.UInt256;
import network.superblock.service.postgres.ProtocolConverters;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Primary;
import org.springframework.data.convert.ConverterBuilder;
import org.springframework.data.r2dbc.convert.R2dbcCustomConversions;

/** Converts the preconfirmation protocol's SSZ-encoded types to and from SQL values. */
@Configuration(proxyBeanMethods = false)
class PreconfirmationConverters {

  @Bean
  @Primary
  R2dbcCustomConversions preconfirmationConversions() {
    return ProtocolConverters.conversions(
        ConverterBuilder.reading(
                BigDecimal.class, UInt256.class, n -> new UInt256(n.toBigInteger()))
            .andWriting(n -> new BigDecimal(n.value())),
        ProtocolConverters.binary(
            SignedCommitment.class,
            bytes -> SignedCommitment.decode(ByteString.copyFrom(bytes.toArray())),
            signed -> Bytes.of(signed.encode().toByteArray())));
  }
}
