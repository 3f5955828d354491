import { testTours } from './map-judge/test-lessons.ts'

testTours(3)
