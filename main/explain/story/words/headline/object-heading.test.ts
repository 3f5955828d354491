import { decision, event, outcome, pods, testRules, web, webPod, written } from '../../outcome/testing/outcomes.ts'
import { workloadHeadingRules } from './object-heading.ts'

const input = (changes, ...events) => ({ object: web, pods: changes, outcome: outcome({ events }) })
const scale = written(web, { type: 'scaled', from: 3, to: 1 })

testRules(workloadHeadingRules, {
  rolledBack: input(pods(1, 3), decision('reuses', web), scale),
  podsReplaced: input(pods(2, 2), scale),
  scaled: input(pods(0, 2), scale),
  podsStopped: input(pods(0, 2)),
  runningAfterRestart: input(pods(1, 0), event({ type: 'called', isRestart: true }, webPod)),
  createdWithoutPods: input(pods(0, 0, { desired: 0 })),
})
