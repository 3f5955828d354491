/** Whether a text asks about the cluster or orders something. Its key terms alone do not tell the two apart. */
export type Mood = 'question' | 'order'

/** "How do I", "can I" and "what if" are left out, because they ask for something to be done. */
const question = /^(?:is|are|was|were|did|does|has|why|which|where|who|what(?!.*\b(?:if|when|would)\b))\b/
const polite = /^(?:please |i (?:want|need) to |how (?:do i|can i|to) )+/
const order = /^(?:run|put|place|make|create|add|deploy|schedule|start|wait|break)\b/

export function moodOf(text: string): Mood | undefined {
  const plain = text.trim().toLowerCase()
  if (question.test(plain)) return 'question'
  return order.test(plain.replace(polite, '')) ? 'order' : undefined
}
