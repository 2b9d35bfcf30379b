package dev.heddle.cli;

import dev.heddle.cli.report.JsonParts;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.harness.world.error.UncontrolledException;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.process.Launch;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import picocli.CommandLine;
import picocli.CommandLine.IExecutionExceptionHandler;
import picocli.CommandLine.IParameterExceptionHandler;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Reports errors as one line, an exit code and, with {@code --json}, an object. */
record ErrorReporter(Output output) implements IParameterExceptionHandler, IExecutionExceptionHandler {
    @Override
    public int handleParseException(ParameterException e, String[] args) {
        return report(e);
    }

    @Override
    public int handleExecutionException(Exception e, CommandLine command, ParseResult parsed) {
        return report(e);
    }

    /** Reports an exception, and returns the exit code. */
    int report(Exception e) {
        return switch (e) {
            case UnmatchedArgumentException unmatched -> {
                Unmatched argument = new Unmatched(unmatched.getUnmatched().getFirst(), unmatched.getCommandLine());
                // The message about an unknown command already lists all commands.
                String pointer = argument.isCommand() ? "" : pointerToHelp(unmatched);
                yield invalidInput(argument.message(), pointer, e);
            }
            case ParameterException wrong -> {
                // Only the first line of picocli's message is useful for users.
                String message = firstLower(e.getMessage().lines().findFirst().orElse(""));
                yield invalidInput(message, pointerToHelp(wrong), e);
            }
            case UsageException _ -> invalidInput(e.getMessage(), "", e);
            case UncontrolledException uncontrolled -> unsupported(uncontrolled.behavior());
            default -> unexpected(e);
        };
    }

    private static String pointerToHelp(ParameterException e) {
        return " (see " + e.getCommandLine().getCommandSpec().qualifiedName() + " --help)";
    }

    /** Reports uncontrolled behavior in a target before the run started. */
    private int unsupported(UncontrolledBehavior uncontrolled) {
        output.remark("unsupported: " + uncontrolled.what());
        uncontrolled.details().forEach(output::note);
        output.result(
                output.ended(ExitCode.UNSUPPORTED, uncontrolled.what()).put("rejected",
                        JsonParts.rejected(uncontrolled)));
        return ExitCode.UNSUPPORTED;
    }

    /** Reports a call to {@code System.exit} that was not intercepted, such as a reflective call. */
    void exited(Throwable caller) {
        unsupported(new UncontrolledBehavior(
                "the application called System.exit",
                "remove the call, because it would also terminate Heddle", caller));
    }

    /** Reports an unexpected error, which is a bug in Heddle unless the scenario's own code threw it. */
    int unexpected(Throwable e) {
        if (e instanceof HookError) {
            return invalidInput(e.getMessage(), "", e);
        }
        String report = internal(e);
        output.remark(report);
        output.result(output.ended(ExitCode.INTERNAL, report));
        return ExitCode.INTERNAL;
    }

    /** Prints or saves the stack trace of an internal error. Returns a one-line summary. */
    String internal(Throwable e) {
        return bugReport(e) + " and the command line: " + Launch.commandLine(output.argumentsWithSeed());
    }

    /** Like {@link #internal}, for a JVM without a command line. */
    String bugReport(Throwable e) {
        return "internal error: " + oneLine(e.toString()) + "; this is a bug in Heddle; please report it with "
                + revealStack(e);
    }

    /** @param pointer a suffix that only a person needs, so the JSON message lacks it */
    private int invalidInput(String message, String pointer, Throwable e) {
        String line = oneLine(message);
        output.remark(line + pointer);
        if (output.debug()) {
            output.err().print(stackTrace(e));
        }
        output.result(output.ended(ExitCode.USAGE, line));
        return ExitCode.USAGE;
    }

    private static String stackTrace(Throwable e) {
        StringWriter text = new StringWriter();
        e.printStackTrace(new PrintWriter(text, true));
        return Secrets.mask(text.toString());
    }

    /** Prints or saves a stack trace, and returns the words that tell the user where to find it. */
    private String revealStack(Throwable e) {
        String text = stackTrace(e);
        if (output.debug()) {
            output.err().print(text);
            return "the stack trace above";
        }
        try {
            Path file = Files.createTempFile("heddle-error-", ".log");
            Files.write(file, text.getBytes(StandardCharsets.UTF_8));
            return "the stack trace in " + file;
        } catch (IOException | Error unwritable) {
            // The JDK cannot create temporary files if the application has removed its security providers.
            return "the stack trace that --debug prints";
        }
    }

    private static String firstLower(String message) {
        return message.isEmpty() ? message : Character.toLowerCase(message.charAt(0)) + message.substring(1);
    }

    static String oneLine(String message) {
        return Secrets.mask(message).strip().replaceAll("\\s*\\R\\s*", " ");
    }
}
