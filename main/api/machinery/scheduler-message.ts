/** The scheduler's message about a pod that fits nowhere, without what PostFilter adds and without the last full stop. */
export function filterResults(message: string): string {
  return message.replace(/\. (?:preemption:|no new claims|still not schedulable).*/s, '').replace(/\.$/, '')
}
