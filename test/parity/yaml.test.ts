import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { Random } from '../../main/kernel/random.ts'
import { runOurHelm, runRealHelm, writeFiles } from './helm-pair.ts'

const folder = mkdtempSync(join(tmpdir(), 'orrery-yaml-'))
afterAll(() => rmSync(folder, { recursive: true }))

const documents = [
  'a:\n  b: "one\n  two"\n  c:\n  - \'three\nfour\n\n five\'\n',
  'a:\n  b: [1,\n2, {c: d,\ne: f}\n]\n  g: {\n}\n',
  'a:\tb\t# c\nd: [\te,\n\tf]\ng: "h\n\ti"\n',
  'a: 1\nb: {c: 2, c: 3}\na: 4\n',
  'a: [yes, No, ON, y, ~, Null, 0644, 0o17, 089, 0x1F, -0b11, 1_000, +1, 1., .5, 1e3, 12e4567, 1:30, 2001-02-03]\n',
  'x: &x {a: 1, b: 2}\nz: &z {b: 3, c: 4}\nearly:\n  a: 0\n  <<: *x\nlate:\n  <<: [*z, *x]\n  c: 0\n',
  'a: !!str 1\nb: !!int "2"\nc: !!float 3\nd: !!binary aGk=\ne: !own 4\nf: ! 5\ng: !!null\nh: !<tag:yaml.org,2002:bool> on\n',
  '%YAML 1.1\n%TAG !t! tag:yaml.org,2002:\n---\na: !t!int "1"\n...\nb: 2\n',
  'a: |\n  one\n\n   two\n# note\nb: >-\n  three\n  four\n\n    five\n  six\nc: |+2\n    seven\n\nd: >#e\n f\n',
  "a: \"\\x41\\u00e9\\U0001F600\\t\\e\\_\\'\\\n   b\"\nc: 'd''e'#f\n",
  '? a\n: b\n? c\n1: d\ntrue: e\n"f": g\n1.5: h\n',
  'a: [b: c, {d, e: }, "f":g, h:i, ? j, ]\nk: -l\nm: ?n\no: p#q\n',
  'spec:\n  containers:\n  - name: web\n    image: nginx:1.29\n    args:\n      - -c\n      - - a\n        - b\n  -\n  note: one\n    two\n',
  'a: b\r\nc: |\r\n  d\r\n',
  ...['a: {{ b }}', 'a: &b [*b]', 'a: *b', '<<: 1', 'a: .inf', '~: 1', 'a: !!int b', 'a: "\\/"', 'a: \x1b', 'a: @b'],
]

/** Deletes, inserts or replaces a few characters, as typing mistakes do. */
function mutations(count) {
  const random = new Random(Number(process.env.ORRERY_SEED ?? 1))
  const below = (limit) => random.uint32() % limit
  const pieces = [...' \t\n-:?,[]{}#&*!|>\'"\\%a1', '', '', '', '  ', ': ', '- ', '\n  ', '\n---\n']
  return Array.from({ length: count }, () => {
    let text = documents[below(14)]
    for (let edits = 1 + below(2); edits > 0; edits--) {
      const at = below(text.length)
      text = text.slice(0, at) + pieces[below(pieces.length)] + text.slice(at + below(3))
    }
    return text
  })
}

/** These messages print Go values, in an order or with types that JSON does not keep. */
const shortened = (line) =>
  line.replace(/(invalid map key|unsupported map key|error unmarshaling JSON|cannot unmarshal).*/, '$1')

test("values and errors equal those of Go's YAML parser", async () => {
  const inputs = [...documents, ...mutations(2_000 * Number(process.env.ORRERY_ROUNDS ?? 1))]
  writeFiles(folder, {
    'Chart.yaml': 'apiVersion: v2\nname: c\nversion: 1.0.0\n',
    'inputs.json': JSON.stringify(inputs),
    'templates/a.yaml':
      '{{ range .Files.Get "inputs.json" | fromJsonArray }}\n#= {{ fromYaml . | toJson | b64enc }}{{ end }}',
  })
  const [real, ours] = [runRealHelm(folder, ['template', '.']), await runOurHelm(folder, ['template', '.'])].map(
    ({ out }) => [...out.matchAll(/^#= (.*)/gm)].map((match) => Buffer.from(match[1], 'base64').toString()),
  )
  expect([real.length, ours.length]).toEqual([inputs.length, inputs.length])
  expect(real.slice(0, 14).filter((line) => line.startsWith('{"Error"'))).toEqual([])
  const differences = inputs
    .map((input, at) => ({ input, real: real[at], ours: ours[at] }))
    .filter((each, at) =>
      at < documents.length ? each.real !== each.ours : shortened(each.real) !== shortened(each.ours),
    )
  expect(differences.map((each) => JSON.stringify(each))).toEqual([])
})
