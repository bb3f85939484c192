// Computes Keccak-256, which browsers lack. The page hashes only the signatures of its own tables with it.

const RATE = 136;
const MASK = (1n << 64n) - 1n;
const rotate = (lane, by) => ((lane << BigInt(by)) | (lane >> BigInt(64 - by))) & MASK;

/** Returns the hash of a text in 0x-hex. */
export function keccak(text) {
  const bytes = [...new TextEncoder().encode(text), 1];
  while (bytes.length % RATE !== 0) bytes.push(0);
  bytes[bytes.length - 1] |= 0x80;
  const lanes = Array(25).fill(0n);
  bytes.forEach((byte, index) => {
    const place = index % RATE;
    lanes[place >> 3] ^= BigInt(byte) << BigInt(8 * (place % 8));
    if (place === RATE - 1) permute(lanes);
  });
  const byteAt = (place) => (lanes[place >> 3] >> BigInt(8 * (place % 8))) & 0xffn;
  return `0x${Array.from({ length: 32 }, (_, place) => byteAt(place).toString(16).padStart(2, '0')).join('')}`;
}

function permute(lanes) {
  for (let round = 0, register = 1; round < 24; round++) {
    const parity = [0, 1, 2, 3, 4].map((x) => lanes[x] ^ lanes[x + 5] ^ lanes[x + 10] ^ lanes[x + 15] ^ lanes[x + 20]);
    for (let i = 0; i < 25; i++) lanes[i] ^= parity[(i + 4) % 5] ^ rotate(parity[(i + 1) % 5], 1);
    for (let step = 0, x = 1, y = 0, moved = lanes[1]; step < 24; step++) {
      [x, y] = [y, (2 * x + 3 * y) % 5];
      [moved, lanes[x + 5 * y]] = [lanes[x + 5 * y], rotate(moved, (((step + 1) * (step + 2)) / 2) % 64)];
    }
    for (let start = 0; start < 25; start += 5) {
      const row = lanes.slice(start, start + 5);
      for (let x = 0; x < 5; x++) lanes[start + x] = row[x] ^ (~row[(x + 1) % 5] & row[(x + 2) % 5]);
    }
    for (let bit = 0; bit < 7; bit++) {
      register = ((register << 1) ^ ((register >> 7) * 0x71)) % 256;
      if (register & 2) lanes[0] ^= 1n << BigInt((1 << bit) - 1);
    }
  }
}
