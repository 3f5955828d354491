import { expect, test, vi } from 'vitest'
import { effectScope, nextTick, shallowRef } from 'vue'
import { show, withLab } from '../../testing/mount.ts'
import Problems from './Problems.vue'
import { useProblems } from './use-problems.ts'

test("a component's fault keeps its card when its pod is gone", async () => {
  withLab('broken')
  const store = useProblems()
  const scope = effectScope()
  scope.run(store.show)
  await vi.waitUntil(() => store.check?.problems.length, 20_000)
  const [first, second] = store.check!.problems
  const instance = { component: 'scheduler', name: 'controlplane' } as const
  const problems = [first, second].map((each) => ({ ...each, diagnosis: { ...each.diagnosis, instance } }))
  const check = shallowRef({ ...store.check!, others: [] as object[], problems })
  vi.spyOn(store, 'check', 'get').mockImplementation(() => check.value as never)
  const view = show(Problems)
  const cards = () => view.findAll('li.problem').map(({ element }) => element)
  const before = cards()
  expect(before).toHaveLength(2)

  check.value = { ...check.value, others: [problems[0].diagnosis], problems: [problems[1]] }
  await nextTick()
  expect(cards().map((card) => before.indexOf(card))).toEqual([0, 1])
  view.unmount()
  scope.stop()
})
