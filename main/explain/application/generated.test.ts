import { describe, expect, it } from 'vitest'
import { generatedApplication } from '../../../test/support/application/generated-application.ts'
import { snapshotOf } from '../../../test/support/application/manifest-snapshot.ts'
import { workloadKey } from '../../api/machinery/workloads.ts'
import { Random } from '../../kernel/random.ts'
import { referenceTo } from '../objects/object.ts'
import { applicationOf } from './build.ts'

describe('generated applications', () => {
  it.each([1, 2, 7, 15, 60, 300])('has a card for each of %i workloads, and exactly their calls', (size) => {
    const { snapshot, workloads, calls } = generatedApplication(size, size)
    const application = applicationOf(snapshot)
    const cards = application.cards.filter(({ type }) => type === 'workload')
    const ids = cards.map(({ id }) => id)
    expect(ids).toEqual(workloads.map(({ id }) => id).sort())
    expect(cards.flatMap(({ id, pods }) => pods.map(({ name }) => `${id} ${name}`)).sort()).toEqual(
      snapshot
        .list('Pod')
        .map(({ metadata }) => `${workloadKey(metadata)} ${metadata.name}`)
        .sort(),
    )
    expect(application.calls.filter(({ from }) => ids.includes(from)).map(({ id }) => id)).toEqual(calls.toSorted())
    expect(application.calls.filter(({ stop, background }) => stop ?? background)).toEqual([])
    expect(application.cards.filter(({ mark }) => mark !== 'running')).toEqual([])
  })

  it('gives after each change what a first build gives', () => {
    const generated = generatedApplication(8, 3)
    const random = new Random(3)
    let { snapshot, objects } = generated
    for (let step = 0; step < 30; step++) {
      const object = random.pick(generated.objects)
      const others = objects.filter((each) => each !== object)
      const isThere = others.length < objects.length
      objects = isThere ? others : [...others, object]
      snapshot = snapshot.with(referenceTo(object), isThere ? undefined : object)
      expect(applicationOf(snapshot), `step ${step}`).toEqual(applicationOf(snapshotOf(structuredClone(objects))))
    }
  })

  it('keeps the cards and calls that a pod does not change', () => {
    const { snapshot } = generatedApplication(14, 3)
    const before = applicationOf(snapshot)
    const pod = snapshot.list('Pod')[0]!
    const after = applicationOf(snapshot.with(referenceTo(pod), structuredClone(pod)))
    expect(after.cards.filter((card) => !before.cards.includes(card))).toMatchObject([
      { id: workloadKey(pod.metadata) },
    ])
    expect(after.calls.filter((call) => !before.calls.includes(call))).toEqual([])
  })
})
