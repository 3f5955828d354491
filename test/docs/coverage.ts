import { domains } from '../../main/lab/lessons/curriculum/curriculum.ts'
import { practice } from '../../main/lab/lessons/curriculum/testing/practice.ts'
import { emptyProgress } from '../../main/lab/lessons/progress/progress-file.ts'
import { builtInPaths } from '../../main/lab/lessons/progress/study-paths.ts'
import { listLessons } from '../../main/lab/lessons/progress/summaries.ts'
import { kcnaDomains } from '../../main/lab/lessons/quiz/kcna.ts'
import { codeList, table } from './markdown.ts'

function examSection(exam: 'cka' | 'ckad'): string {
  const rows = domains
    .filter((domain) => domain.exam === exam)
    .flatMap(({ title, weight, topics }) =>
      (Object.entries(topics) as [keyof typeof practice, string][]).map(([topic, competency], index) => [
        index === 0 ? `${title} (${weight}%)` : '',
        competency,
        codeList(Object.keys(practice[topic])),
      ]),
    )
  return `Each of the ${rows.length} competencies is practised in at least one checked step.

${table(['Domain', 'Competency', 'Lessons'], rows)}`
}

function cksSection(): string {
  const lessons = listLessons(emptyProgress(), (problem) => {
    throw new Error(problem)
  })
  const { domains } = builtInPaths(lessons).find(({ id }) => id === 'security')!.coverage!
  const all = domains.flatMap(({ competencies }) => competencies)
  const taught = all.filter(({ lessons }) => lessons.length > 0)
  const inPart = taught.filter(({ gap }) => gap).length
  const rows = domains.flatMap((domain) =>
    domain.competencies.map(({ title, lessons, gap = '' }, index) => [
      index === 0 ? domain.title : '',
      title,
      codeList(lessons.map(({ id }) => id)),
      gap,
    ]),
  )
  return `The Security path is not enough to prepare for the CKS exam. Version 1.37 of the CKS curriculum has ${all.length}
competencies. The path covers ${taught.length - inPart} of them fully, and ${inPart} more in part.

${table(['Domain', 'Competency', 'Lessons', 'Not covered'], rows)}`
}

const kcna = kcnaDomains.map(({ title, weight, competencies, gap }) => [
  `${title} (${weight}%)`,
  competencies.join(', '),
  gap,
])

export const page = (): string => `
# Exam coverage

This page shows which [lessons](lessons.md) practise each competency of the
[CNCF's curricula](https://github.com/cncf/curriculum), and what you must learn elsewhere.

For the CKA and CKAD, practise these elsewhere: installing a container runtime, setting up a load balancer for the API,
external etcd, builds that compile code, writing a controller, ACME issuers, and Gateway API routes other than HTTPRoute.

## CKA

${examSection('cka')}

## CKAD

${examSection('ckad')}

## CKS

${cksSection()}

## KCNA

The questions of **Check yourself** cover only part of the KCNA exam.

${table(['Domain', 'Competencies', 'Not covered'], kcna)}
`
