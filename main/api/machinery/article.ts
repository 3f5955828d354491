/** Puts "a" or "an" before a noun. Kubernetes' nouns that begin with a U, such as "user", take "a". */
export const withArticle = (noun: string): string => `${/^[aeio]/i.test(noun) ? 'an' : 'a'} ${noun}`
