import { gzipSync } from 'node:zlib'
import { zipSync, type Zippable } from 'fflate'
import { expect, test } from 'vitest'
import type { TarEntry } from '../../../main/kernel/tar/header.ts'
import { writeTar } from '../../../main/kernel/tar/writer.ts'
import { busybox, differences, gnu, Simulation, type Case } from './systems.ts'

/** Damaged and hostile archives. Every name in them stays inside the case's own folder. */

const text = (bytes: Uint8Array): string => Buffer.from(bytes).toString('latin1')
const common = { mode: 0o644, modifiedMs: 1_700_000_000_000, bytes: new Uint8Array() }
const file = (name: string, content = 'theirs\n'): TarEntry => ({
  ...common,
  name,
  type: 'file',
  bytes: Buffer.from(content),
})
const folder = (name: string): TarEntry => ({ ...common, name, type: 'directory', mode: 0o755 })
const symlink = (name: string, target: string): TarEntry => ({ ...common, name, type: 'symlink', target })
const hardlink = (name: string, target: string): TarEntry => ({ ...common, name, type: 'hardlink', target })
const flipped = (bytes: Uint8Array, at: number): Uint8Array =>
  Uint8Array.from(bytes, (byte, index) => (index === (at + bytes.length) % bytes.length ? byte ^ 1 : byte))

const before = 'mkdir -p d/full d/empty; for f in notes d/keep d/full/x; do echo mine >$f; done'
const after =
  'echo "exit $?"; rm -f in.*; for f in $(find . | sort); do if [ -L $f ]; then echo $f $(readlink $f); ' +
  'elif [ -f $f ]; then echo $f $(wc -c <$f) $(head -c 6 $f); else echo $f/; fi; done'
const withInput = (command: string, name: string, bytes: Uint8Array): Case => ({
  script: `${before}; ${command}; ${after}`,
  files: { [name]: text(bytes) },
})
const tar = (command: string, bytes: Uint8Array | TarEntry[]): Case =>
  withInput(command, 'in.tar', Array.isArray(bytes) ? writeTar(bytes) : bytes)

const extract = 'tar xf in.tar -C d'
const parents = [file('../notes'), file('a/../../notes'), file('..b/c..'), file('ok')]
const whole = writeTar([file('a'), file('keep', 'x'.repeat(3000))])
const zipped = gzipSync(whole)

const tarCases = [
  ...[extract, 'tar tf in.tar', `${extract} --strip-components=1`].map((command) => tar(command, parents)),
  ...[
    [symlink('l', '..'), file('l/notes'), file('ok')],
    [symlink('l', '..'), file('l/x/y')],
    [symlink('l', '../notes'), hardlink('h', 'l')],
    [symlink('l', '..'), hardlink('h', 'l/notes')],
    [symlink('l', 'full'), file('l/new')],
    [hardlink('h', '../notes'), file('ok')],
    [hardlink('keep', 'absent'), file('ok')],
    [hardlink('keep', 'keep')],
    [file('notes'), hardlink('h', 'notes')],
    [file('full'), file('empty'), file('ok')],
    [folder('keep'), file('ok')],
  ].map((entries) => tar(extract, entries)),
  tar(`${extract} --strip-components=1`, [file('top/a'), hardlink('top/h', 'top/a')]),
  tar(`ln -s ../notes d/l; ln notes d/h; ${extract}`, [file('l'), file('h')]),
  tar(`${extract} -k`, [file('keep')]),
  tar(extract, whole.subarray(0, 2500)),
  tar(extract, new Uint8Array()),
  tar('tar xzf in.tar -C d', whole),
  tar('tar cf - "$PWD/d/full" 2>/dev/null | tar xf - -C d/empty; mv "d/empty$PWD/d" d/got; rm -r d/empty', whole),
  tar('tar cf - d/../notes | tar tf -', whole),
  tar('tar cf d/absent/x notes', whole),
]
const gnuTarCases = [
  tar(extract, [file('keep/x'), file('ok')]),
  tar(`${extract} -P`, parents.slice(0, 1)),
  tar(extract, flipped(zipped, -6)),
  tar(extract, zipped.subarray(0, -4)),
  tar(extract, Buffer.concat([zipped, Buffer.from('junk')])),
  tar('tar rf in.tar notes; echo $?; wc -c <in.tar', zipped),
  tar('tar rf in.tar notes; echo $?; wc -c <in.tar', whole.subarray(0, 2500)),
]

const hello = gzipSync('hello\n'.repeat(9))
const gzipInputs = [
  hello.subarray(0, 14),
  flipped(hello, -6),
  flipped(hello, -4),
  Buffer.concat([hello.subarray(0, 10), Buffer.alloc(20, 255)]),
  Buffer.concat([hello, hello]),
  Buffer.concat([hello, Buffer.from('junk')]),
  Buffer.concat([hello, Buffer.alloc(9)]),
]
const gzipCases = gzipInputs.flatMap((bytes) =>
  ['gunzip o.gz', 'echo mine >o; gunzip -f o.gz', 'gunzip -t o.gz'].map((command) => ({
    script: `${command}; echo $?`,
    files: { 'o.gz': text(bytes) },
  })),
)
const gnuGzipCases = [...gzipInputs, hello.subarray(0, -3), new Uint8Array()].map((bytes) => ({
  script: 'zcat <o.gz >/dev/null; echo $?; ln -s notes o; gunzip -f o.gz; echo $?',
  files: { 'o.gz': text(bytes), notes: 'mine' },
}))

const theirs = Buffer.from('theirs\n'.repeat(9))
const zip = (entries: Zippable): Uint8Array => zipSync(entries, { mtime: common.modifiedMs })
const unzip = (command: string, bytes: Uint8Array): Case => withInput(command, 'in.zip', bytes)
const link = (target: string): Zippable[string] => [Buffer.from(target), { level: 0, os: 3, attrs: 0o120777 << 16 }]
const two = zip({ keep: theirs, other: theirs })
const unzipCases = [
  unzip('unzip -q in.zip -d d', zip({ '../notes': theirs, 'a/../../b': theirs })),
  unzip('unzip -q in.zip -d d', two),
  ...['y', 'n', 'A'].map((answer) => unzip(`echo ${answer} | unzip -q in.zip -d d`, two)),
  unzip('unzip -qo in.zip -d d -x keep', two),
  unzip('ln -s ../notes d/other; unzip -qo in.zip -d d', two),
  unzip('unzip -qo in.zip -d d', zip({ l: link('../notes') })),
  unzip('unzip -qo in.zip -d d', flipped(flipped(two, 14), Buffer.from(two).indexOf('PK\x01\x02') + 16)),
]

test('GNU tar and gzip', async () => {
  // For this one error, GNU tar prints a second line.
  const cases = [...tarCases, ...gnuTarCases, ...gzipCases, ...gnuGzipCases]
  const view = (outcome: object): string => JSON.stringify(outcome).replace(/tar: l\/notes: Cannot stat: .*?\\n/, '')
  expect(await differences(gnu, cases, view)).toEqual([])
})

test('BusyBox tar, gunzip and unzip', async () => {
  // BusyBox appends the text of a stale errno.
  const view = (outcome: object): string => JSON.stringify(outcome).replace('input: File exists', 'input')
  expect(await differences(busybox, [...tarCases, ...gzipCases, ...unzipCases], view)).toEqual([])
})

test('no truncated or altered zip file makes unzip crash or write outside its directory', async () => {
  const simulation = new Simulation(busybox)
  const hostile = zip({ l: link('..'), 'l/notes': theirs })
  const central = Buffer.from(hostile).indexOf('PK\x01\x02')
  const inputs = [
    hostile,
    hostile.subarray(0, -5),
    hostile.subarray(40),
    ...[10, 20, 24, 28, 42, 45].map((field) =>
      Uint8Array.from(hostile).fill(255, central + field, central + field + 1),
    ),
  ]
  for (const bytes of inputs) {
    const { status, err, files } = await simulation.run({
      script: 'unzip -qo in.zip -d d',
      files: { 'in.zip': text(bytes), notes: 'mine' },
    })
    expect([status, err, files.notes]).toEqual([1, expect.stringMatching(/^unzip: .*\n$/), 'mine'])
  }
})

test('a limit of the lab is named, and leaves the files', async () => {
  const files = { 'o.gz': text(gzipSync('')).repeat(10_001), o: 'mine' }
  const simulation = new Simulation(gnu)
  expect(await simulation.run({ script: 'gunzip -f o.gz', files })).toEqual({ status: 1, out: '', err: '', files })
  expect(simulation.notes).toEqual(['a gzip file of more than 10000 members'])
})
