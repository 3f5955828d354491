import { terms } from '../../renderer/shell/glossary/terms.ts'
import { table } from './markdown.ts'

const rows = terms
  .toSorted((a, b) => a.name.localeCompare(b.name, 'en'))
  .map(({ name, meaning }) => [`**${name}**`, meaning])

export const page = (): string => `
# Glossary

This page explains the terms that the window, the lessons and this manual use. You can also type a term into the
window's search box.

${table(['Term', 'Meaning'], rows)}
`
