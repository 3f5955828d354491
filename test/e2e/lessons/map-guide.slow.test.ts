import { guideId } from '../../../preload/contract/lessons.ts'
import { testLessons } from './map-judge/test-lessons.ts'

testLessons(
  [guideId],
  ['there', 'gone', 'pod state', 'on node', 'replicas', 'pods', 'ready pods', 'endpoints', 'restarts', 'agents'],
)
