import { expect, test } from 'vitest'
import { isMiss, runTrial, trialText, type Trial } from './trial.ts'

test('Problems names what a sample of mutants changed, and its undo repairs them', async () => {
  const names = ['scheduler', 'scheduler-kubeconfig', 'proxy-kubeconfig']
  const trials: Trial[] = []
  for (let number = 0; number < 6; number++) trials.push(await runTrial(1, number, names))
  expect(trials.filter(isMiss).map(trialText)).toEqual([])
  expect(trials.filter(({ verdict }) => verdict === 'named').length).toBeGreaterThan(1)
  expect(trials.some(({ undo }) => undo === 'repairs')).toBe(true)
})
