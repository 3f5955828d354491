import { expectEqual, type Check } from './context.ts'

export const start: Check = async (context) => {
  const { lab } = await context.open()
  return `Kubernetes ${lab.state.kubernetesVersion}`
}

/** Also ends the shell of the terminal checks, which can crash node-pty. */
export const stop: Check = async (context) => {
  const { lab } = await context.open()
  const earlier = lab.state.warnings ?? []
  context.step('closing the terminals and saving the lab')
  await context.close()
  const warning = lab.state.warnings?.find((each) => !earlier.includes(each))
  if (warning) throw new Error(warning)
  expectEqual(lab.state.phase, 'stopped')
}
