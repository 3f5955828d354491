import { ref } from 'vue'
import type { LabSummary, NewLab } from '../../../preload/contract/lab.ts'
import { waysBack, type Question } from '../../shared/stores/confirmation.ts'
import { overlay } from '../../shared/stores/overlay.ts'
import { counted } from '../../../main/text/number.ts'
import { code, prose } from '../../../main/text/marked-text.ts'

/** The template that the dialog's form starts with; undefined shows the list. */
export const creating = ref<NewLab['template']>()

export function showLabs(template?: NewLab['template']): void {
  creating.value = template
  overlay.value = 'labs'
}

/** Set until the dialog has scrolled to Recently deleted. */
export const wantsRecentlyDeleted = ref(false)

export function showRecentlyDeleted(): void {
  showLabs()
  wantsRecentlyDeleted.value = true
}

export const restoreQuestion = (checkpoint: string): Question => ({
  title: 'Restore the checkpoint?',
  action: 'Restore',
  text: prose`The lab restarts with the cluster and workspace of ${code(checkpoint)}. That replaces its present state.`,
  wayBack: waysBack.state,
})

export const momentText = (wallTime: number): string =>
  new Date(wallTime).toLocaleString(undefined, { dateStyle: 'medium', timeStyle: 'short' })

/** Attributes of an input for a lab name. */
export const nameInput = {
  required: true,
  maxlength: 40,
  pattern: '[a-z0-9]([a-z0-9\\-]*[a-z0-9])?',
  title: 'Lower-case letters, digits and dashes, starting and ending with a letter or digit',
  spellcheck: false,
  autocomplete: 'off',
}

export function freeName(base: string, taken: readonly { readonly name: string }[]): string {
  for (let number = 1; ; number++) {
    const name = number === 1 ? base : `${base}-${number}`
    if (!taken.some((each) => each.name === name)) return name
  }
}

export function describeLab({ cluster, error }: LabSummary): string {
  if (!cluster) return error ?? 'Not started yet'
  return [
    counted(cluster.controlPlanes, 'control-plane node'),
    counted(cluster.workers.length, 'worker'),
    cluster.runtimes.join(', '),
    cluster.cloud && 'cloud',
    cluster.example && 'example shop',
    cluster.dualStack && 'dual-stack',
  ]
    .filter(Boolean)
    .join(' · ')
}
