import { expect, test } from 'vitest'
import { parseRehearseFlags } from './flags.ts'
import { progressLine } from './progress.ts'

const parse = (line: string) => parseRehearseFlags(line.split(' ').filter(Boolean))

test('turns flags into a request', () => {
  const { request } = parse(
    `chart -f a.yaml --set a=1,b=2 --from old.tgz --from-set a=0 --seeds 3 --first-seed 7
    --scenario drain,upgrade --zones 5 --node-memory 8Gi --startup-time 1m --startup-time Deployment/web=250ms
    --sigterm web=serve --propagation 2-4.5s`.replace(/\s+/g, ' '),
  )
  expect(request).toMatchObject({
    paths: ['chart'],
    values: ['a.yaml'],
    set: ['a=1,b=2'],
    from: { paths: ['old.tgz'], set: ['a=0'], values: undefined },
    seeds: [7, 8, 9],
    scenarios: ['drain', 'upgrade'],
    cluster: { nodes: 5, zones: 5, memoryGiB: 8 },
  })
  expect(request.assumptions).toEqual({
    startupSeconds: 60,
    workloads: { 'Deployment/web': { startupSeconds: 0.25 }, web: { sigterm: 'serve' } },
    propagationSeconds: { min: 2, max: 4.5 },
  })
})

test.each([
  ['', 'name the manifests'],
  ['-f app.yaml', '-f names the values of a chart'],
  ['a --kubeconfig x', "Unknown option '--kubeconfig'"],
  ['a --seeds 0', '--seeds must be a whole number from 1 to 200'],
  ['a --nodes 2 --zones 3', '--zones must be a whole number from 1 to 2'],
  ['a --scenario upgrade', 'the scenario upgrade needs --from'],
  ['a --scenario drain --from b', '--from is used only by the scenario upgrade'],
  ['a --from-set a=b', '--from-set needs --from'],
  ['- --from -', 'standard input can be read only once'],
  ['a --startup-time soon', '--startup-time must be a time'],
  ['a --propagation 3-1', '--propagation must be a range'],
  ['a --sigterm web=', '--sigterm must be one of exit, finish, serve, ignore'],
  ['a --save-replays=', '--save-replays needs a value'],
  ['a --fail-on bad', '--fail-on must be one of critical, major, minor'],
  ['a -o yaml', '--output must be one of text, json, junit'],
])('refuses "%s"', (line, message) => {
  expect(() => parse(line)).toThrow(message)
})

test('shows progress on a terminal only, and erases it', () => {
  const written = (isTTY: boolean): string => {
    let text = ''
    const line = progressLine({ isTTY, columns: 20, write: (part) => (text += part) })
    line.show({ phase: 'fixes', done: 1, total: 5 })
    line.clear()
    return text
  }
  expect(written(true)).toBe(`\rTrying fixes: 1 of \r${' '.repeat(19)}\r`)
  expect(written(false)).toBe('')
})
