/** Whether the lab or one of its threads waits for a part of Orrery itself. Only the site does, and replaces this. */
export const isLoadingParts = (): boolean => false

/** Resolves once the exam tasks' files can be read. The site fetches them on first use. */
export const loadExamTasks = (): Promise<void> => Promise.resolve()
