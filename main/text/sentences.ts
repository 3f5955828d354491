/** Whole sentences, of a text that is written elsewhere. */
export const sentencesOf = (text: string): string[] => text.split(/(?<=[.”]) (?=[A-Z]|kube)/).filter(Boolean)
