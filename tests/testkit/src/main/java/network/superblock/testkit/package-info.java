/**
 * The fixtures that the tests of several modules share. Start with {@link
 * network.superblock.testkit.TestNetwork}.
 *
 * <p>A few fixtures live elsewhere, because the libraries below this module need them too, or
 * because they need a library's internals:
 *
 * <ul>
 *   <li>{@code ManualClock} is in service-core.
 *   <li>{@code HeldPoint}, which stops a service at a failpoint, is in service-core's test jar.
 *   <li>{@code Impostor}, which signs in another's name, is in service-kafka's test jar.
 *   <li>{@code TestRepositories} is in service-postgres' test jar.
 *   <li>{@code TestNodes} is in ethereum-clients' test jar.
 * </ul>
 */
package network.superblock.testkit;
