/** Report pages: self-contained HTML files about an execution or a search. */
package dev.heddle.report.page;
