import { toned, type Printed } from './printed.ts'

const warning = /^warning:/i
const error =
  /^(error:|Error from server( \(\w+\))?:|The \w+ "[^"\n]*" is invalid:|Unable to connect to the server:|The connection to the server \S+ was refused)/i

/** A warning or an error of the command itself, never a pod's. Only its first words have a colour. */
export const labelled = (message: string): Printed => [
  message,
  () => {
    const label = warning.exec(message) ?? error.exec(message)
    return label ? [[0, label[0].length, toned(warning.test(message) ? 'warning' : 'failed')]] : []
  },
]
