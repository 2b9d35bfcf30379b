/** The one runner behind all ways in. Start reading at {@link dev.heddle.runner.run.RequestRunner}. */
package dev.heddle.runner.run;
