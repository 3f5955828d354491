import { expect, test } from 'vitest'
import { NodeUnderTest } from '../../../node/runtime/testing/node-under-test.ts'

/** Output of the real programs (util-linux 2.38, coreutils 9.1, xxd 2022-01-14). */
const real: readonly (readonly [command: string, output: string])[] = [
  [
    'hexdump dump.bin',
    '0000000 6568 6c6c 206f 6f77 6c72 2c64 6820 776f\n0000010 610a 6572 7920 756f 0100 3002 3030 3030\n0000020 3030 3030 3030 3030 3030 3030 3030 3030\n*\n0000060 3030 3030 3030 3030 3030 0037          \n000006b\n',
  ],
  [
    'hexdump -C dump.bin',
    '00000000  68 65 6c 6c 6f 20 77 6f  72 6c 64 2c 20 68 6f 77  |hello world, how|\n00000010  0a 61 72 65 20 79 6f 75  00 01 02 30 30 30 30 30  |.are you...00000|\n00000020  30 30 30 30 30 30 30 30  30 30 30 30 30 30 30 30  |0000000000000000|\n*\n00000060  30 30 30 30 30 30 30 30  30 30 37                 |00000000007|\n0000006b\n',
  ],
  ['hexdump -C -s 3 -n 5 dump.bin', '00000003  6c 6f 20 77 6f                                    |lo wo|\n00000008\n'],
  ['hexdump -v -e \'1/1 "%02x "\' -n 6 dump.bin', '68 65 6c 6c 6f 20 '],
  [
    'hexdump -n 100 -e \'100 "%_p"\' dump.bin | head -1',
    'hello world, how.are you...0000000000000000000000000000000000000000000000000000000000000000000000000',
  ],
  [
    'hexdump -e \'8/1 "%02x " "\\n"\' -n 20 dump.bin',
    '68 65 6c 6c 6f 20 77 6f\n72 6c 64 2c 20 68 6f 77\n0a 61 72 65            \n',
  ],
  [
    'hexdump -e \'"%07.7_ax " 4/2 "%04x " "\\n"\' -n 16 dump.bin',
    '0000000 6568 6c6c 206f 6f77\n0000008 6c72 2c64 6820 776f\n',
  ],
  [
    'hexdump -c -n 20 dump.bin',
    '0000000   h   e   l   l   o       w   o   r   l   d   ,       h   o   w\n0000010  \\n   a   r   e                                                \n0000014\n',
  ],
  [
    'od dump.bin',
    '0000000 062550 066154 020157 067567 066162 026144 064040 073557\n0000020 060412 062562 074440 072557 000400 030002 030060 030060\n0000040 030060 030060 030060 030060 030060 030060 030060 030060\n*\n0000140 030060 030060 030060 030060 030060 000067\n0000153\n',
  ],
  [
    'od -c -N 20 dump.bin',
    '0000000   h   e   l   l   o       w   o   r   l   d   ,       h   o   w\n0000020  \\n   a   r   e\n0000024\n',
  ],
  ['od -An -tx1 -N 20 dump.bin', ' 68 65 6c 6c 6f 20 77 6f 72 6c 64 2c 20 68 6f 77\n 0a 61 72 65\n'],
  ['od -An -N2 -tu2 dump.bin', ' 25960\n'],
  [
    'od -A d -t x1c -N 8 dump.bin',
    '0000000  68  65  6c  6c  6f  20  77  6f\n          h   e   l   l   o       w   o\n0000008\n',
  ],
  ['od -j 4 -N 4 -t d4 dump.bin', '0000004  1870078063\n0000010\n'],
  [
    'xxd dump.bin | head -3',
    '00000000: 6865 6c6c 6f20 776f 726c 642c 2068 6f77  hello world, how\n00000010: 0a61 7265 2079 6f75 0001 0230 3030 3030  .are you...00000\n00000020: 3030 3030 3030 3030 3030 3030 3030 3030  0000000000000000\n',
  ],
  ['xxd -p -l 6 dump.bin', '68656c6c6f20\n'],
  ['echo 68656c6c6f | xxd -r -p', 'hello'],
  ['xxd -s 6 -l 5 dump.bin', '00000006: 776f 726c 64                             world\n'],
]

test('bytes are dumped as the real programs do it', async () => {
  const node = new NodeUnderTest()
  const { containerId } = await node.run('nicolaka/netshoot', { command: ['sleep', '100000'] })
  await node.exec(containerId, 'sh', '-c', "printf 'hello world, how\\nare you\\0\\1\\2%080d' 7 > dump.bin")
  const printed = []
  for (const [command] of real) printed.push([command, (await node.exec(containerId, 'sh', '-c', command)).out])
  expect(printed).toEqual(real)
})
