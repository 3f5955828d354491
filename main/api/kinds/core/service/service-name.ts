import { isDns1035Label, isDns1123Label } from '../../../machinery/names.ts'
import { isGateOn } from '../../serving-release.ts'

/** Only the relaxed rule lets a name start with a digit. */
export const serviceNameErrors = (name: string): string[] =>
  isGateOn('RelaxedServiceNameValidation') ? isDns1123Label(name) : isDns1035Label(name)
