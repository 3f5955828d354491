/** Whether the lab or one of its threads waits for a part of Orrery itself. Only the site does, and replaces this. */
export const isLoadingParts = (): boolean => false

/** Resolves once a built-in lesson's pages and scripts can be read, or without an id those of all. Its index always can. */
export const loadLessonFiles = (_id?: string): Promise<void> => Promise.resolve()

/** Resolves once the exam tasks' files can be read. The site fetches them on first use. */
export const loadExamTasks = (): Promise<void> => Promise.resolve()

/** Resolves once the example shop's files can be read. The site fetches them on first use. */
export const loadExampleFiles = (): Promise<void> => Promise.resolve()
