/**
 * The in-memory file system of one machine. It behaves like ext4 or XFS on Linux with default options.
 *
 * <p>An application must survive the following faults. Any operation may fail, and the disk may be full. After a power
 * loss, data that was not forced may be missing or torn at a sector boundary, and the latest name changes may be
 * undone. See Pillai et al., "All File Systems Are Not Created Equal" (OSDI 2014).
 */
package dev.heddle.jvm.files;
