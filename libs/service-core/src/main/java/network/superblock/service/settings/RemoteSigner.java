package network.superblock.service.settings;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import network.superblock.ethereum.Address;
import network.superblock.ethereum.Bytes;
import network.superblock.ethereum.Hash32;
import network.superblock.ethereum.hash.Keccak256;
import network.superblock.ethereum.signature.Signature;
import network.superblock.ethereum.signature.Signer;
import network.superblock.protocol.Redaction;
import network.superblock.service.lifecycle.Failures;
import network.superblock.service.lifecycle.UnavailableException;

/** Requests each signature from a remote signer, via Web3Signer's {@code eth1/sign}. Blocks. */
final class RemoteSigner implements Signer {

  private static final int SIGNATURE = 65;

  private final SignerProperties properties;
  private final URI endpoint;
  private final Address address;
  private final HttpClient http;

  RemoteSigner(SignerProperties properties) {
    this.properties = properties;
    var base = properties.url().toString().replaceFirst("/+$", "");
    this.endpoint = URI.create(base + "/api/v1/eth1/sign/0x" + properties.publicKey());
    var hash = Keccak256.hash(HexFormat.of().parseHex(properties.publicKey()));
    this.address = Address.of(Arrays.copyOfRange(hash, 12, 32));
    // Use HTTP/1.1, where a timeout closes the connection. HTTP/2 would reuse a dead one.
    this.http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  }

  @Override
  public Address address() {
    return address;
  }

  @Override
  public Signature sign(Hash32 digest) {
    return signHashOf(digest.bytes());
  }

  /**
   * Signs the Keccak-256 of {@code content}, which the remote signer hashes itself.
   *
   * @throws UnavailableException if the signer does not respond with this key's signature
   */
  @Override
  public Signature signHashOf(Bytes content) {
    var signed = Hash32.of(Keccak256.hash(content.toArray()));
    var rsv = requestSignature(content);
    for (var odd : new boolean[] {false, true}) {
      var signature = Signature.ofParts(Arrays.copyOf(rsv, Signature.SIZE), odd);
      if (signature.signerOf(signed).filter(address::equals).isPresent()) {
        return signature;
      }
    }
    throw unavailable("signs with another key than " + address);
  }

  private byte[] requestSignature(Bytes content) {
    var request =
        HttpRequest.newBuilder(endpoint)
            .header("Content-Type", "application/json")
            .POST(BodyPublishers.ofString("{\"data\":\"" + content + "\"}"))
            .build();
    // Apply the timeout to the whole response: HttpRequest's own covers only the headers.
    var call = http.sendAsync(request, BodyHandlers.ofString());
    try {
      var response = call.get(properties.timeout().toNanos(), TimeUnit.NANOSECONDS);
      if (response.statusCode() == 404) {
        throw unavailable("has no key of " + address);
      }
      if (response.statusCode() != 200) {
        throw unavailable("responded with " + response.statusCode() + " instead of a signature");
      }
      var text = response.body().strip().replace("\"", "");
      var bytes = Bytes.fromHex(text.startsWith("0x") ? text.substring(2) : text).toArray();
      if (bytes.length == SIGNATURE) {
        return bytes;
      }
      throw unavailable("responded with " + bytes.length + " bytes instead of a signature");
    } catch (IllegalArgumentException e) {
      throw unavailable("responded with something other than a signature");
    } catch (ExecutionException | TimeoutException e) {
      throw unavailable("does not respond: " + Failures.describe(e));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw unavailable("was not waited for");
    } finally {
      call.cancel(true);
    }
  }

  /**
   * Creates the exception for a remote signer's outage. It wraps no other exception, because our
   * logs print only the innermost one and would hide this message.
   */
  private UnavailableException unavailable(String what) {
    return new UnavailableException(
        "the signer at " + Redaction.ofUrl(properties.url().toString()) + " " + what);
  }
}
