import { kindNamed } from '../../api/kinds/registry.ts'

/** What a sentence calls a kind: `claim` for PersistentVolumeClaim. Most kinds keep their name. */
export const shortKind = (kind: string): string => kindNamed(kind)?.noun ?? kind
