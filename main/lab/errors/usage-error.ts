/** A request that cannot work as given; the message is one line for the user. */
export class LabUsageError extends Error {}
