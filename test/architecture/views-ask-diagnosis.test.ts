/** Only the diagnosis decides why something is broken. A view asks `findings.ts`, and imports none of its checks. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, test } from 'vitest'
import { listSources } from './layers.ts'

const root = fileURLToPath(new URL('../..', import.meta.url))

const viewFolders = [
  'renderer',
  'main/explain/application',
  'main/explain/hints',
  'main/explain/story',
  'main/cluster',
  'main/experiments/rehearsal',
  'main/lab',
]

/** These read a fact from an object or word one. They blame nothing. */
const facts = `
  blockingInit endpointState failingStage failureOf finalReason isReplicated isSelected killIn lacksPort lastHeartbeat
  lookUpName mountedFiles nameParts peerText portsText publishedState replicasOf revisionOf runEnd runEndText variablesOf
`.match(/\w+/g)!

/** What is no finding, and so calls a check itself. */
const exceptions: readonly { paths: readonly string[]; names: readonly string[]; reason: string }[] = [
  {
    paths: [
      'renderer/objects/answers/reachability/',
      'renderer/objects/pictures/namespace/',
      'renderer/objects/pictures/service/traffic.ts',
      'renderer/dashboards/network/',
      'main/explain/application/policies',
    ],
    names: ['PolicySet', 'addressPeer', 'decide', 'droppedAt', 'nearestMiss', 'gapsText'],
    reason: 'It says what the policies would do with a call that nothing has made.',
  },
  {
    paths: ['renderer/objects/answers/deletion/own-effects.ts'],
    names: ['endpointGap'],
    reason: 'It says what a deletion would do.',
  },
  {
    paths: ['renderer/objects/pictures/service/endpoint-rows.ts'],
    names: ['listenerGap', 'outranksPolicy'],
    reason: "A row shows one endpoint's sockets.",
  },
  {
    paths: ['main/cluster/live-traffic/'],
    names: ['endpointGap', 'listenerGap', 'listenerText', 'outranksPolicy'],
    reason: 'It records what a lost request met at the time.',
  },
  {
    paths: [
      'renderer/objects/pictures/files/RefusalDetails.vue',
      'main/cluster/console/container-picture.ts',
      'main/explain/story/outcome/failure-cause.ts',
    ],
    names: ['judgeRefusal', 'explainRefusal'],
    reason: 'It words one refusal that the runtime recorded, which need not have broken anything.',
  },
  {
    paths: ['main/explain/application/configured/calls.ts', 'main/explain/application/seen-cards.ts'],
    names: ['unknownName'],
    reason: 'It decides whether a name is meant as a Service, and so gets a card.',
  },
  {
    paths: ['renderer/shell/terminal/MissingImageNotice.vue'],
    names: ['looksMistyped', 'notInCatalogue'],
    reason: 'It decides whether to offer a download.',
  },
  {
    paths: ['main/explain/hints/manifest/refusal-'],
    names: ['admissionRefusalIn', 'causeDetailIn', 'denialReasonIn', 'deniedAccessIn'],
    reason: 'It reads the Status of one refused write, which has stored nothing that could have a finding.',
  },
]

function checksIn(text: string): string[] {
  const imports = text.matchAll(/^import (?!type )([^;]*?) from '([^']*)'/gm)
  return [...imports]
    .filter(([, , path]) => /\/diagnosis\/(rules|calls|judges|engine\.ts)/.test(path))
    .flatMap(([, names]) => names.replaceAll(/\btype \w+|\bas \w+/g, '').match(/[\w*]+/g) ?? [])
    .filter((name) => !facts.includes(name))
}

const used = listSources(root, viewFolders)
  .filter((file) => !/\.test\.ts$|\/testing\//.test(file))
  .flatMap((file) => checksIn(readFileSync(join(root, file), 'utf8')).map((name) => ({ file, name })))

const allows = ({ paths, names }: (typeof exceptions)[number], { file, name }: (typeof used)[number]) =>
  names.includes(name) && paths.some((path) => file.startsWith(path))

test('no view imports a check of the diagnosis', () => {
  expect(used.filter((use) => !exceptions.some((each) => allows(each, use)))).toEqual([])
})

test('every exception is still needed', () => {
  expect(exceptions.filter((each) => !used.some((use) => allows(each, use))).map(({ reason }) => reason)).toEqual([])
})

test('a check is found among types and facts, and on several lines', () => {
  const text = `import { a } from './a.ts'
import {
  isSelected,
  endpointGap,
  type EndpointGap,
} from '../diagnosis/judges/connection.ts'
import type { Input } from '../diagnosis/rules/container-inputs.ts'
import { findingsOf } from '../diagnosis/findings.ts'`
  expect(checksIn(text)).toEqual(['endpointGap'])
})
