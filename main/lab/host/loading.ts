/** Whether the lab or one of its threads waits for a part of Orrery itself. Only the site does, and replaces this. */
export const isLoadingParts = (): boolean => false
