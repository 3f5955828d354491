import type { HttpContainer } from '../../node/network/daemon-host.ts'
import { noteText } from '../../kernel/not-simulated.ts'

/** Records a "not simulated" note, and returns it as a warning for an admission response, which kubectl prints. */
export function admissionWarning(
  context: Pick<HttpContainer, 'notSimulated'>,
  feature: string,
  instead: string,
): string {
  context.notSimulated(feature, instead, { manual: 'addons.md', silent: true })
  return noteText({ feature, instead })
}
