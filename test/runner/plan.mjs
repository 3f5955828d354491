import { readFileSync, writeFileSync } from 'node:fs'

/**
 * @typedef {object} Plan What `run.mjs` tells Vitest and the tests.
 * @property {string[]} files
 * @property {string[]} [lessons] Their ids, with the changed ones first. Without it, every lesson is played.
 */

/**
 * Passes the plan to every later child process. It is too long for a variable on Windows.
 *
 * @type {(path: string, plan: Plan) => void}
 */
export function publishPlan(path, plan) {
  writeFileSync(path, JSON.stringify(plan))
  process.env.ORRERY_TEST_PLAN = path
}

/**
 * Undefined when Vitest was started by itself.
 *
 * @type {() => Plan | undefined}
 */
export function readPlan() {
  const path = process.env.ORRERY_TEST_PLAN
  return path ? JSON.parse(readFileSync(path, 'utf8')) : undefined
}
