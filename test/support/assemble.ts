import { readFileSync } from 'node:fs'

const helper = (name: string): string =>
  readFileSync(new URL(`../../resources/lessons/${name}`, import.meta.url), 'utf8')

/** The spec file of the lessons that build a cluster by hand. */
export const assembleSpec = { empty: true, machines: [{ name: 'node01' }, { name: 'node02' }] }

/** Puts those lessons' stages before a script. */
export const withStages = (script: string): string =>
  [helper('lesson.sh'), helper('assemble.sh').replace(/^\. .*/m, ''), 'set -e', script].join('\n')
