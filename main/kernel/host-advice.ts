/**
 * Advice that holds only where Orrery is installed, such as a flag or the user's own shell. The site's build replaces
 * this module with one that gives the second argument.
 */
export const ifInstalled: (advice: string, otherwise?: string) => string = (advice) => advice
