/**
 * Defines the shared value types, such as slots and xT ids.
 *
 * <p>The subpackages hold what two parties must agree on: messages, validity rules and the binding.
 * Rules that only one service applies are in that service's {@code domain} package.
 */
package network.superblock.protocol;
