package network.superblock.compiler;

import com.google.errorprone.ErrorProneJavaCompiler;
import com.google.errorprone.scanner.BuiltInCheckerSuppliers;
import com.google.errorprone.scanner.ScannerSupplier;
import com.uber.nullaway.NullAway;
import javax.tools.JavaCompiler;
import org.codehaus.plexus.compiler.javac.InProcessCompiler;
import org.codehaus.plexus.compiler.javac.JavacCompiler;
import org.codehaus.plexus.compiler.javac.JavaxToolsCompiler;

/**
 * Gives Maven a javac with Error Prone and NullAway, which the JVM loads once for the whole build.
 *
 * <p>As a plugin of javac they would be loaded and warmed up twice for each module. Plexus has a
 * class like this one, but it cannot add NullAway.
 */
public final class CheckingJavac extends JavacCompiler {

  @Override
  protected InProcessCompiler inProcessCompiler() {
    return new JavaxToolsCompiler() {
      @Override
      protected JavaCompiler newJavaCompiler() {
        var nullAway = ScannerSupplier.fromBugCheckerClasses(NullAway.class);
        return new ErrorProneJavaCompiler(BuiltInCheckerSuppliers.defaultChecks().plus(nullAway));
      }
    };
  }
}
