import { crc32, deflateSync } from 'node:zlib'

/** Converts Xvfb's frame buffer at depth 24, whose pixels are blue, green, red and a spare byte. */
export function xwdToPng(xwd: Buffer): Buffer {
  const field = (index: number): number => xwd.readUInt32BE(4 * index)
  const [width, height, lineBytes] = [field(4), field(5), field(12)]
  const pixelsAt = field(0) + 12 * field(19)
  // Each row starts with a filter type, which stays 0.
  const rows = Buffer.alloc(height * (1 + 3 * width))
  for (let y = 0; y < height; y++) {
    for (let x = 0; x < width; x++) {
      const colour = xwd.readUIntLE(pixelsAt + y * lineBytes + 4 * x, 3)
      rows.writeUIntBE(colour, y * (1 + 3 * width) + 1 + 3 * x, 3)
    }
  }
  const header = Buffer.concat([uint32(width), uint32(height), Buffer.of(8, 2, 0, 0, 0)])
  const signature = Buffer.from('\x89PNG\r\n\x1a\n', 'latin1')
  return Buffer.concat([signature, chunk('IHDR', header), chunk('IDAT', deflateSync(rows)), chunk('IEND', Buffer.of())])
}

function chunk(type: string, data: Buffer): Buffer {
  const body = Buffer.concat([Buffer.from(type), data])
  return Buffer.concat([uint32(data.length), body, uint32(crc32(body))])
}

function uint32(value: number): Buffer {
  const bytes = Buffer.alloc(4)
  bytes.writeUInt32BE(value)
  return bytes
}
