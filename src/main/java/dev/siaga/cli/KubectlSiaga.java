package dev.siaga.cli;

import java.io.PrintWriter;
import java.util.List;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help.Ansi;

/**
 * The plugin as a whole. Exit codes: 0 done or well, 1 refused, failed or not well, 2 the command line makes no sense. Results go to standard output, what
 * went wrong to standard error.
 */
@Command(
        name = "kubectl siaga",
        subcommands = {
            StatusCommand.class,
            ExplainCommand.class,
            HistoryCommand.class,
            LostCommand.class,
            DiscardCommand.class,
            CostCommand.class,
            DoctorCommand.class,
            SwitchoverCommand.class,
            Pausing.Pause.class,
            Pausing.Resume.class,
            FenceCommand.class,
            ConfirmStoppedCommand.class,
            DrillCommand.class,
            RestartCommand.class,
            IncidentCommand.class,
            SloCommand.class,
            InstallCommand.class,
            AdoptCommand.class,
            QuorumCommand.class,
            InitCommand.class,
            UninstallCommand.class,
            CompletionCommand.Script.class,
            Version.Print.class,
            CommandLine.HelpCommand.class
        })
public final class KubectlSiaga extends RootCommand {
    private static final String COMPLETE = "__complete";

    private KubectlSiaga() {}

    /** Runs one command line and gives its exit code. */
    public static int run(String... arguments) {
        // Until it starts, Quarkus keeps the log of every level, with each request, and prints it after a crash.
        Logger.getLogger("").setLevel(Level.OFF);
        // The client puts a user's key into a key store in memory, under a password that everybody knows.
        // It would derive a key from that password in 10,000 iterations, four times for each context.
        System.setProperty("keystore.pkcs12.keyPbeIterationCount", "1");
        return run(commandLine(arguments), arguments);
    }

    static int run(CommandLine commandLine, String... arguments) {
        if (arguments.length > 0 && arguments[0].equals(COMPLETE)) {
            List<String> words = List.of(arguments).subList(1, arguments.length);
            CompletionCommand.answer(commandLine.getCommandSpec(), words).forEach(commandLine.getOut()::println);
            commandLine.getOut().flush();
            return CommandLine.ExitCode.OK;
        }
        return commandLine.execute(WordOrder.ordered(commandLine, arguments));
    }

    /** picocli takes long to read all commands by reflection. So it gets only the one that the arguments begin with, if they do. */
    static CommandLine commandLine(String... arguments) {
        CommandLine whole = Stream.of(arguments)
                .findFirst()
                .flatMap(KubectlSiaga::command)
                .map(command -> new CommandLine(new RootCommand()).addSubcommand(command))
                .orElseGet(() -> new CommandLine(new KubectlSiaga()))
                .setExecutionExceptionHandler(KubectlSiaga::explain)
                .setCaseInsensitiveEnumValuesAllowed(true);
        return System.console() == null || !System.console().isTerminal()
                ? whole.setColorScheme(CommandLine.Help.defaultColorScheme(Ansi.OFF))
                : whole;
    }

    /** Not those that tell of the others. */
    private static Optional<Class<?>> command(String word) {
        return Stream.of(KubectlSiaga.class.getAnnotation(Command.class).subcommands())
                .filter(command ->
                        command != CommandLine.HelpCommand.class && command != CompletionCommand.Script.class)
                .filter(command -> command.getAnnotation(Command.class).name().equals(word))
                .findFirst();
    }

    private static int explain(Exception thrown, CommandLine command, CommandLine.ParseResult parsed) {
        PrintWriter err = command.getErr();
        String message = thrown instanceof Problem ? thrown.getMessage() : "unexpected: " + thrown;
        err.println(command.getColorScheme().errorText("error: " + Words.printable(message)));
        err.flush();
        return CommandLine.ExitCode.SOFTWARE;
    }
}
