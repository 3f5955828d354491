import { writeSentence } from '../../../../renderer/dashboards/etcd/write-text.ts'
import { shownWrite } from '../../support/story-records.ts'
import type { Judge } from './reading.ts'

const types = { created: 'ADDED', updated: 'MODIFIED', deleted: 'DELETED' }

export const judge: Judge = ({ lab, subject, step, at, changes, check, claim }) => {
  const record = shownWrite(lab, { subject, step, at })
  if (step?.component === 'etcd') check(step.sentence, record !== undefined, 'the picture has no entry')
  if (!record) return
  const caption = writeSentence(record.facts)
  check(caption, record.time <= (at ?? Infinity), 'it is later than the viewed time')
  const { facts } = record
  const isOneKey = facts.key && facts.outcome === 'ok' && facts.changedKeys === 1
  const [effect, key] = claim(caption, / (created|updated|deleted) the key `(\S+)`[,.]/, isOneKey) ?? []
  if (!effect) return
  // For a component's write, only the picture has the revision.
  const [revision = String(facts.revision)] = claim(caption, /as revision (\d+)/, facts.isUsers) ?? []
  const isOneCommit = step?.type === 'committed' && step.until === step.time && step.about.length === 1
  const told = step?.component === 'etcd' && claim(step.sentence, /as revision (\d+)/, isOneCommit)?.[0]
  if (told) check(caption, told === revision, `the step says: ${step.sentence}`)
  const named = changes.filter(({ object }) => key!.endsWith(`/${object.metadata.name}`))
  const change = named.find(({ object }) => object.metadata.resourceVersion === revision)
  check(caption, change?.type === types[effect], `that revision was ${change?.type ?? 'not of that key'}`)
}
